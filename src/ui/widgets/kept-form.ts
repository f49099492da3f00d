import { create, type StoreApi, type UseBoundStore } from 'zustand';
import { BUILD } from '../../sim/build.ts';
import { storageKey } from '../base/remembered.ts';

/** Holds a form's entries for as long as the tab lives, because Escape, a dropped file or a reload closes its dialog. They must be JSON. */
export function createKeptForm<Entries extends object>(name: string): UseBoundStore<StoreApi<Partial<Entries>>> {
  // Another build may have other fields.
  const key = storageKey(`form.${name}.${BUILD}`);
  const useForm = create<Partial<Entries>>()(() => read(key));
  useForm.subscribe((entries) => {
    try {
      sessionStorage.setItem(key, JSON.stringify(entries));
    } catch {
      // Without room or permission, the entries last until the next reload.
    }
  });
  return useForm;
}

function read(key: string): object {
  try {
    // JSON writes an empty number field's NaN as null.
    return JSON.parse(sessionStorage.getItem(key) ?? '{}', (_, value: unknown) => value ?? NaN);
  } catch {
    return {};
  }
}
