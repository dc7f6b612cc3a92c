// The entry of the town's pages. The modules of a role are loaded when it is first opened.
import { t } from './common/texts.js';
import { loadTown, town } from './common/town.js';
import { el, startApplication } from './kit/kit.js';

startApplication({
  name: () => town.name,
  roles: {
    '': () => import('./roles/welcome.js'),
    holder: () => import('./holder/role.js'),
    till: () => import('./till/role.js'),
    office: () => import('./roles/office.js'),
    audit: () => import('./audit/role.js'),
  },
  load: loadTown,
  footer: () => [
    town.help && el('p', t('frame.needHelp', { help: town.help })),
    town.isTrial && el('p', t('frame.trial')),
  ],
});
