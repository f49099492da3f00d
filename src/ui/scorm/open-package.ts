export const openPackage = async (..._: unknown[]) => {};
