import { escapeHtml } from '../../lib/html-text.ts';
import type { ImageContent } from '../../oci/catalogue.ts';
import { DEBIAN_COMMANDS } from '../linux/busybox.ts';
import type { Task } from '../../unix/task.ts';
import type { Login } from '../data/sql/client.ts';
import { setting } from '../data/sql/server.ts';
import { html, redirect, serviceImage, type Page, type ServiceSpec, type Visit } from './service.ts';
import { sql } from './stores.ts';

const ROOT = '/var/www/html';

function loginOf(task: Task): Login {
  const [host = '', port = '3306'] = (setting(task, 'WORDPRESS_DB_HOST') || 'mysql').split(':');
  return {
    host,
    port,
    user: setting(task, 'WORDPRESS_DB_USER') || 'example username',
    password: setting(task, 'WORDPRESS_DB_PASSWORD') || 'example password',
    database: setting(task, 'WORDPRESS_DB_NAME') || 'wordpress',
  };
}

const quote = (text: string): string => `'${text.replace(/[\\']/g, '\\$&')}'`;

/** The site's title, or undefined before the installation. */
async function titleOf(task: Task): Promise<string | undefined> {
  const login = loginOf(task);
  const tables = await sql(task, login, 'SHOW TABLES');
  if (!(tables.rows ?? []).some(([name]) => name === 'wp_options')) return undefined;
  const { rows = [] } = await sql(task, login, "SELECT option_value FROM wp_options WHERE option_name = 'blogname'");
  return String(rows[0]?.[0] ?? '');
}

async function front({ task }: Visit): Promise<Page> {
  const title = await titleOf(task);
  if (title === undefined) return redirect('/wp-admin/install.php');
  const { rows = [] } = await sql(
    task,
    loginOf(task),
    'SELECT post_title, post_content FROM wp_posts ORDER BY ID DESC',
  );
  const posts = rows.map(([name, text]) => `<h2>${escapeHtml(String(name))}</h2>\n<p>${text}</p>`);
  return html(title, `<h1>${escapeHtml(title)}</h1>\n${posts.join('\n')}`);
}

/** The variant without a web server: nginx asks it for pages. */
const isFpm = ({ argv }: Task): boolean => argv.at(-1) === 'php-fpm';

const wordpress: ServiceSpec = {
  port: (task) => (isFpm(task) ? 9000 : 80),
  ready: (task) => {
    const lines = isFpm(task)
      ? ['NOTICE: fpm is running, pid 1', 'NOTICE: ready to handle connections']
      : [
          "AH00094: Command line: 'apache2 -D FOREGROUND'",
          'AH00163: Apache/2.4.62 (Debian) PHP/8.2 configured -- resuming normal operations',
        ];
    if (task.fs.kind(`${ROOT}/index.php`) === 'file') return lines;
    task.fs.makeDirectory(ROOT);
    for (const name of ['index.php', 'wp-config.php', 'wp-login.php']) task.fs.write(`${ROOT}/${name}`, '<?php\n');
    return [
      `WordPress not found in ${ROOT} - copying now...`,
      `Complete! WordPress has been successfully copied to ${ROOT}`,
      ...lines,
    ];
  },
  failed: () => html('Database Error', '<h1>Error establishing a database connection</h1>', 500),
  routes: {
    '/': front,
    '/index.php': front,
    '/wp-admin/install.php': async (visit) => {
      const { task } = visit;
      if ((await titleOf(task)) !== undefined) return html('WordPress', '<h1>Already Installed</h1>');
      const title = visit.value('weblog_title');
      if (visit.method !== 'POST' || title === '')
        return html(
          'WordPress › Installation',
          '<h1>Welcome</h1>\n<form method="post" action="install.php?step=2">Site Title <input name="weblog_title"> <button>Install WordPress</button></form>',
        );
      const login = loginOf(task);
      for (const statement of [
        'CREATE TABLE wp_options (option_name varchar(191) PRIMARY KEY, option_value longtext)',
        'CREATE TABLE wp_posts (ID bigint AUTO_INCREMENT PRIMARY KEY, post_title text, post_content longtext)',
        `INSERT INTO wp_options VALUES ('blogname', ${quote(title)})`,
        "INSERT INTO wp_posts (post_title, post_content) VALUES ('Hello world!', 'Welcome to WordPress. This is your first post.')",
      ])
        await sql(task, login, statement);
      return html('WordPress › Installation', '<h1>Success!</h1>\n<a href="/wp-login.php">Log In</a>');
    },
    '/wp-login.php': async ({ task }) =>
      html(
        `Log In ‹ ${(await titleOf(task)) ?? 'WordPress'}`,
        `<p>Kubarium doesn't simulate WordPress's login or dashboard.</p>\n<a href="/">Go to the site</a>`,
      ),
  },
};

export const services: Readonly<Record<string, ImageContent>> = {
  wordpress: serviceImage('apache2-foreground docker-entrypoint.sh php-fpm', wordpress, DEBIAN_COMMANDS),
};
