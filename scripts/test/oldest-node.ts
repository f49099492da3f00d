// Runs before each unit test file. Newer versions of Node add browser globals that Node 20 lacks, and no test may depend on them.
// Component tests keep them, because theirs come from happy-dom.
if (!('happyDOM' in globalThis))
  for (const name of ['navigator', 'localStorage', 'sessionStorage', 'WebSocket'])
    Reflect.deleteProperty(globalThis, name);
