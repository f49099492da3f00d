/** Whether this thread can start workers of type module. Some browsers allow this in a page, but not in a worker. */
export function hasModuleWorkers(): boolean {
  let readsType = false;
  const options = {
    // Only a browser with module workers reads this option. The error keeps it from starting a worker.
    get type(): WorkerType {
      readsType = true;
      throw new Error('no worker is needed');
    },
  };
  try {
    new Worker('data:,', options).terminate();
  } catch {
    // `Worker` is missing, or the getter has thrown.
  }
  return readsType;
}
