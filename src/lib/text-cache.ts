/** Texts with the same start replace each other. The start of an object's text contains its uid and resourceVersion. */
const KEY_LENGTH = 256;

interface Entry<T> {
  readonly text: string;
  readonly value: T;
}

/** Remembers values of recent texts. Only the start of a text is hashed, and then the whole text is compared. */
export class TextCache<T> {
  #recent = new Map<string, Entry<T>>();
  #older = new Map<string, Entry<T>>();
  #length = 0;
  readonly #generationLength: number;

  /** `generationLength`: the number of characters after which older texts become forgettable. */
  constructor(generationLength = 1_000_000) {
    this.#generationLength = generationLength;
  }

  get(text: string): T | undefined {
    const key = text.slice(0, KEY_LENGTH);
    const recent = this.#recent.get(key);
    if (recent?.text === text) return recent.value;
    const older = this.#older.get(key);
    if (older?.text !== text) return undefined;
    this.set(text, older.value);
    return older.value;
  }

  set(text: string, value: T): void {
    this.#recent.set(text.slice(0, KEY_LENGTH), { text, value });
    this.#length += text.length;
    if (this.#length <= this.#generationLength) return;
    this.#older = this.#recent;
    this.#recent = new Map();
    this.#length = 0;
  }
}
