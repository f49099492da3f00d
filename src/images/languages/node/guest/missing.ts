// Functions of Node that Kubarium lacks. QuickJS would only say "not a function".

/** `names`: separated by spaces. Each function throws an error that names it. */
export function missing(owner: string, names: string, hint = ''): Readonly<Record<string, () => never>> {
  const refuse = (name: string) => (): never => {
    throw new Error(`Kubarium's ${owner} has no ${name}.${hint}`);
  };
  return Object.fromEntries(names.split(' ').map((name) => [name, refuse(name)]));
}
