import { useEffect, useRef, useState } from 'react';

/** Milliseconds for which a text must stay before screen readers hear it. */
const SETTLE = 1_000;

/** The text for a live region. It changes once for each `id`, so a countdown does not interrupt every second. */
export function useSpoken(id: string, text: string): string {
  const [spoken, setSpoken] = useState('');
  const newest = useRef(text);
  useEffect(() => {
    newest.current = text;
  }, [text]);
  useEffect(() => {
    const timer = setTimeout(() => setSpoken(newest.current), SETTLE);
    return () => clearTimeout(timer);
  }, [id]);
  return spoken;
}
