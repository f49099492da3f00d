/** Names the code of the engine. Two builds with the same id give the same trace hashes. scripts/plugins/build-id.mjs writes the value. */
export const BUILD: string = '00000000';
