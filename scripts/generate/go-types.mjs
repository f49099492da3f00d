// Reads Go's API types from the reflection data of a real kubectl and helm. The tags of the structs describe JSON and protobuf:
// `json:"replicas,omitempty" protobuf:"varint,1,opt,name=replicas"`.
import { readFileSync } from 'node:fs';
import { realClients } from '../test/real-clients.mjs';

const PACKAGES = [
  ...['core', 'apps', 'batch', 'policy', 'rbac', 'networking', 'autoscaling', 'coordination', 'discovery', 'events'],
  ...['scheduling', 'storage', 'authentication', 'authorization', 'certificates', 'flowcontrol', 'node'],
  ...['admissionregistration', 'resource'],
].map((name) => `k8s.io/api/${name}/v1`);
const META = 'k8s.io/apimachinery/pkg/apis/meta/v1';
/** kubectl lacks this package, and helm has it. */
const EXTENSIONS = 'k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1';

/** Types with a special form in both encodings. */
const SPECIAL = {
  [`${META}.Time`]: 'time',
  [`${META}.MicroTime`]: 'microtime',
  [`${META}.Duration`]: 'duration',
  [`${META}.FieldsV1`]: 'raw',
  [`${EXTENSIONS}.JSON`]: 'json',
  'k8s.io/apimachinery/pkg/runtime.RawExtension': 'raw',
  'k8s.io/apimachinery/pkg/api/resource.Quantity': 'quantity',
  'k8s.io/apimachinery/pkg/util/intstr.IntOrString': 'int-or-string',
};

const clients = realClients() ?? { kubectl: process.argv[2], helm: process.argv[3] };
/** The program that is being read. */
let image, sections, base;

function elfSections() {
  const [table, count, names] = [
    Number(image.readBigUInt64LE(0x28)),
    image.readUInt16LE(0x3c),
    image.readUInt16LE(0x3e),
  ];
  const at = (index) => table + 64 * index;
  const strings = Number(image.readBigUInt64LE(at(names) + 24));
  const found = new Map();
  for (let i = 0; i < count; i++) {
    const name = strings + image.readUInt32LE(at(i));
    const [address, offset, size] = [16, 24, 32].map((field) => Number(image.readBigUInt64LE(at(i) + field)));
    found.set(image.toString('latin1', name, image.indexOf(0, name)), { address, offset, size });
  }
  return found;
}

function offsetOf(address) {
  for (const section of sections.values())
    if (section.address > 0 && address >= section.address && address < section.address + section.size)
      return section.offset + address - section.address;
  throw new Error(`no section holds ${address.toString(16)}`);
}

const pointer = (at) => Number(image.readBigUInt64LE(at));

function text(at) {
  let length = 0;
  for (let shift = 0; ; shift += 7) {
    const byte = image[at++];
    length |= (byte & 0x7f) << shift;
    if (byte < 0x80) break;
  }
  return { text: image.toString('utf8', at, at + length), end: at + length };
}

// Models internal/abi: Name, Type, StructType and UncommonType.
function nameAt(address) {
  const at = offsetOf(address);
  const flags = image[at];
  const name = text(at + 1);
  return { name: name.text, tag: flags & 2 ? text(name.end).text : '', embedded: (flags & 8) !== 0 };
}

const KINDS = {
  1: 'bool',
  2: 'int',
  5: 'int',
  6: 'int',
  8: 'byte',
  14: 'double',
  21: 'map',
  22: 'pointer',
  23: 'slice',
  24: 'string',
  25: 'struct',
};

function typeAt(address) {
  const at = offsetOf(address);
  const flags = image[at + 20];
  const kind = KINDS[image[at + 23] & 31];
  const name = nameAt(base + image.readInt32LE(at + 40)).name.slice(flags & 2 ? 1 : 0);
  const uncommon = { struct: 80, slice: 56 }[kind];
  const path =
    uncommon !== undefined && flags & 1 && flags & 4 ? nameAt(base + image.readInt32LE(at + uncommon)).name : '';
  return { at, kind, name, id: path === '' ? '' : `${path}.${name.slice(name.lastIndexOf('.') + 1)}` };
}

function fieldsOf({ at }) {
  const [first, count] = [pointer(at + 56), pointer(at + 64)];
  return Array.from({ length: count }, (_, i) => {
    const field = offsetOf(first) + 24 * i;
    return { ...nameAt(pointer(field)), type: pointer(field + 8) };
  });
}

const messages = new Map();
const wanted = [];

/** The encoding of a value: a word for scalars, `[…` for lists, `{…` for maps with string keys, otherwise the message's name. */
function formOf(address) {
  const type = typeAt(address);
  if (SPECIAL[type.id] !== undefined) return SPECIAL[type.id];
  switch (type.kind) {
    case 'struct':
      if (!messages.has(type.id)) {
        messages.set(type.id, undefined);
        wanted.push(type);
      }
      return type.id;
    case 'slice': {
      const element = typeAt(pointer(type.at + 48));
      if (element.kind === 'byte') return 'bytes';
      // A named list is a message with its items as field 1.
      if (type.id.endsWith('.ExtraValue')) return 'items';
      return `[${formOf(pointer(type.at + 48))}`;
    }
    case 'map':
      return `{${formOf(pointer(type.at + 56))}`;
    case 'pointer':
      return formOf(pointer(type.at + 48));
    default:
      return type.kind;
  }
}

function describe(type) {
  const fields = [];
  for (const { name, tag, type: address } of fieldsOf(type)) {
    const number = /protobuf:"[a-z0-9]+,(\d+)/.exec(tag)?.[1];
    if (number === undefined) continue;
    const [jsonName = '', ...options] = (/json:"([^"]*)"/.exec(tag)?.[1] ?? name).split(',');
    if (jsonName === '-') continue;
    const isPointer = typeAt(address).kind === 'pointer';
    const target = isPointer ? typeAt(pointer(typeAt(address).at + 48)) : typeAt(address);
    const element = target.kind === 'slice' ? typeAt(pointer(target.at + 48)) : target;
    const isNamed =
      (element.kind === 'string' && element.name !== 'string') ||
      (element.kind === 'map' && !element.name.startsWith('map['));
    fields.push({
      number: Number(number),
      name: jsonName,
      inline: options.includes('inline') || jsonName === '',
      pointer: isPointer,
      omitEmpty: options.includes('omitempty'),
      omitZero: options.includes('omitzero'),
      form: formOf(address),
      /** Go's name of a named string or map, or of the strings in a list: `v1.PodPhase`. */
      named: isNamed ? element.name : undefined,
    });
  }
  return fields;
}

function readTypes(program, packages) {
  image = readFileSync(program);
  sections = elfSections();
  base = sections.get('.rodata').address;
  // Every named struct that is reachable through a pointer type has a link.
  const links = sections.get('.typelink');
  for (let at = links.offset; at < links.offset + links.size; at += 4) {
    const link = typeAt(base + image.readInt32LE(at));
    if (link.kind !== 'pointer') continue;
    const element = typeAt(pointer(link.at + 48));
    const path = element.id.slice(0, element.id.lastIndexOf('.'));
    const isRoot =
      packages.some((each) => path === each || path === `${each.slice(0, -2)}v2`) ||
      element.id === `${META}.DeleteOptions`;
    if (
      element.kind === 'struct' &&
      isRoot &&
      !element.id.endsWith('List') &&
      fieldsOf(element).some(({ name, embedded }) => embedded && name === 'TypeMeta')
    )
      formOf(pointer(link.at + 48));
  }
  for (let type = wanted.shift(); type !== undefined; type = wanted.shift()) messages.set(type.id, describe(type));
}

readTypes(clients.kubectl, PACKAGES);
readTypes(clients.helm, [EXTENSIONS]);

/** Field descriptions of each struct, by `k8s.io/api/core/v1.Pod`. */
export const goTypes = messages;
