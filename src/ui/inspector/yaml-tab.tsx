import { useMemo, type ReactNode } from 'react';
import { emitYaml } from '../../lib/yaml/index.ts';
import { parseJson } from '../../lib/json-int64.ts';
import { isObject, isTooDeep, readJson } from '../../lib/json.ts';
import type { Subject } from '../../explain/subject.ts';
import type { StoredObject } from '../../observe/model/world.ts';
import css from '../widgets/details.module.css';

/** The object as it is stored, without the bookkeeping of field managers. */
export function YamlTab({ subject }: { readonly subject: Subject }): ReactNode {
  const text = useMemo(() => subject.stored && textOf(subject.stored), [subject.stored]);
  if (text === undefined) return <p className={css.empty}>It has no API object.</p>;
  return (
    <pre translate="no" className={css.yaml}>
      {text}
    </pre>
  );
}

/** It also shows the fields of a wrong shape, which the other views leave out. */
function textOf({ value, revision }: StoredObject): string {
  const object = isTooDeep(value) || readJson(value) === undefined ? undefined : parseJson(value);
  if (!isObject(object) || !isObject(object['metadata'])) return value;
  const { managedFields: _, ...metadata } = object['metadata'];
  return emitYaml({ ...object, metadata: { ...metadata, resourceVersion: String(revision) } }, 'editor');
}
