const STOP_COMMANDS = [
  // nginx -s quit, apachectl -k graceful-stop, redis-cli shutdown
  /^(?!echo |printf |touch )\S+ (?:-\S+ (?:[^-\s]\S* )?)*(?:quit|stop|graceful-stop|shutdown|halt)(?: |$)/i,
  /^(?:\S*\/)?(?:p?kill|killall)(?= |$)(?!.*(?:-|-s |--signal[ =])(?:SIG)?(?:0|1|HUP|USR[12]|l)(?: |$))/,
  /^(?:\S*\/)?(?:curl|wget) .*(?:localhost|127\.0\.0\.1)\S*\/(?:quitquitquit|actuator\/shutdown)/,
];

/** Whether this simple command is a well-known way to stop a container's server. */
export const stopsServer = (command: string): boolean => STOP_COMMANDS.some((pattern) => pattern.test(command.trim()));
