import type { ImageContent } from '../../oci/catalogue.ts';
import { ab, hey } from '../../unix/commands/http-load.ts';
import { jq } from '../../unix/commands/jq/late.ts';
import { CURL_COMMANDS, DNS_COMMANDS, LINUX_NETWORK_COMMANDS, NETWORK_COMMANDS } from '../../unix/commands/network.ts';
import type { Command } from '../../unix/task.ts';
import { DEBIAN_COMMANDS } from './busybox.ts';
import { GIT_COMMANDS } from './git.ts';
import { content as nginx } from '../web/nginx/program.ts';
import { execInPlace } from '../common/server.ts';

/** network-multitool shows its name and address on a page. */
const multitool: Command = async (task) => {
  const { hostname } = task.context;
  const text = `WBITT Network MultiTool (with NGINX) - ${hostname} - ${task.env.ip} - HTTP: 80 , HTTPS: 443 . (Formerly praqma/network-multitool)\n`;
  task.fs.write('/usr/share/nginx/html/index.html', text);
  return execInPlace(task, task.argv.length > 1 ? task.argv.slice(1) : ['nginx', '-g', 'daemon off;']);
};

/** Tools that send requests and look for errors. */
export const content: ImageContent = {
  commands: {
    ...DEBIAN_COMMANDS,
    ...NETWORK_COMMANDS,
    ...LINUX_NETWORK_COMMANDS,
    ...DNS_COMMANDS,
    ...CURL_COMMANDS,
    ...nginx.commands,
    ...GIT_COMMANDS,
    ab,
    hey,
    jq,
    '/docker/entrypoint.sh': multitool,
  },
  files: nginx.files ?? {},
};
