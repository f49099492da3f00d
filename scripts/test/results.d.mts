export function saveResults(
  runner: string,
  results: {
    readonly seconds: readonly (readonly [file: string, seconds: number])[];
    readonly remarks: readonly string[];
  },
): void;
