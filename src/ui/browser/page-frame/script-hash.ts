/** Allows frame-script.js. A `srcdoc` frame inherits the policies around it, so each of them must list this too. */
export const FRAME_SCRIPT_HASH = "'sha256-4JP91mQxPTtoOS3bZtSm8uBWxxg9ha4GYeLYkfO2Za8='";
