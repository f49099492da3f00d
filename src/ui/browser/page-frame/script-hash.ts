/** Allows frame-script.js. A `srcdoc` frame inherits the policies around it, so each of them must list this too. */
export const FRAME_SCRIPT_HASH = "'sha256-Bp88R6J8ZonT711JQ1e5iW2gWiJkCmc0cA7JIilOQA0='";
