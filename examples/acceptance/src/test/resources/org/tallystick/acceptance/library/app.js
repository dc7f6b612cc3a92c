// A small application on the kit, which KitPagesIT drives.
import { startApplication } from './kit/kit.js';
import { t } from './texts.js';

startApplication({
  name: () => t('name'),
  roles: { '': () => import('./member/role.js'), desk: () => import('./desk/role.js') },
  footer: () => t('help'),
});
