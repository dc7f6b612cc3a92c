// The entry point of the town's web UI. Each role's modules are loaded lazily.
import './common/error-fields.js';
import { t } from './common/texts.js';
import { loadTown, town } from './common/town.js';
import { trialBar } from './common/trial.js';
import { el, startApplication } from './kit/kit.js';
import { afterSignIn } from './kit/staff.js';

startApplication({
  name: () => town.name,
  roles: {
    '': () => import('./roles/welcome.js'),
    resident: () => import('./resident/role.js'),
    holder: () => import('./resident/role.js'), // the address on letters
    till: () => import('./till/role.js'),
    office: afterSignIn(t('office.name'), () => import('./roles/office.js')),
    audit: afterSignIn(t('audit.name'), () => import('./audit/role.js')),
    contracts: afterSignIn(t('contracts.name'), () => import('./roles/contracts.js')),
    supplier: () => import('./suppliers/role.js'),
    care: () => import('./care/office-role.js'),
    carer: () => import('./care/carer-role.js'),
    midwife: () => import('./care/midwife-role.js'),
    mother: () => import('./care/mother-role.js'),
    desk: afterSignIn(t('desk.name'), () => import('./roles/desk.js')),
    papers: () => import('./certificates/role.js'),
    print: () => import('./print/role.js'),
    letterbox: () => import('./print/letterbox.js'),
    check: () => import('./check/role.js'),
    notary: () => import('./notary/role.js'),
    advice: () => import('./advice/role.js'),
    polls: afterSignIn(t('polls.name'), () => import('./polls/role.js')),
    results: () => import('./results/role.js'),
  },
  load: loadTown,
  banner: trialBar,
  footer: () => [
    town.help && el('p', t('frame.needHelp', { help: town.help })),
    town.isTrial && el('p', t('frame.trial')),
  ],
});
