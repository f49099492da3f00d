import { BITNAMI_FILES } from '../linux/bitnami-libraries.ts';
import { family, type Details } from '../common/families.ts';
import type { ImageFamily } from '../../oci/image.ts';
import { STAND_IN, STAND_IN_ENTRYPOINT } from '../../oci/stand-in-notice.ts';
import { TABLE } from './table.ts';

/** Any number, and a few words that may have an end such as `-alpine`. */
const ANY =
  'latest stable*.* main*.* master*.* dev*.* edge*.* alpine*.* apache*.* cpu*.* java*.* linux*.* postgresql*.* release*.* ubi*.* version*.* v*.* *.*';

const placeholders = (folder: string, names: string): Readonly<Record<string, string>> =>
  Object.fromEntries(names.split(' ').map((name) => [`${folder}/${name}`, 'This file is a stand-in.\n']));

/** Init containers of published manifests use these folders and files. */
const FILES: Readonly<Record<string, Details>> = {
  drupal: {
    files: placeholders(
      '/var/www/html',
      'index.php modules/README.txt profiles/README.txt sites/README.txt sites/default/default.services.yml sites/default/default.settings.php sites/development.services.yml themes/README.txt',
    ),
  },
  'jenkins/jenkins': { volume: '/var/jenkins_home', files: placeholders('/usr/share/jenkins/ref/plugins', 'stand-in') },
  'sonatype/nexus3': { volume: '/nexus-data' },
};

function imagesOf(row: string): readonly ImageFamily[] {
  const [names = '', tags = '', ports = '', size = '', user] = row.split(' | ');
  return names.split(' ').map((name) => {
    const image = family(name, STAND_IN, tags.replace('ANY', ANY), {
      run: STAND_IN_ENTRYPOINT,
      size: Number(size),
      ...(user === undefined ? {} : { user }),
      ...(name.startsWith('bitnami/') ? { files: BITNAMI_FILES } : FILES[name]),
    });
    return { ...image, config: { ...image.config, ports } };
  });
}

export const standIns: readonly ImageFamily[] = TABLE.trim().split('\n').flatMap(imagesOf);
