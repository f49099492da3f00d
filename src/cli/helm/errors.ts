/** A failure that Helm reports to the user. The message lacks the `Error: ` prefix. */
export class HelmError extends Error {}

export class MissingDependencyError extends HelmError {}
