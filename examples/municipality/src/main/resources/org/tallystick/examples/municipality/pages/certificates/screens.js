// The screens that this feature contributes to a role.
/** @import { Screen } from '../kit/router.js' */
import { drawCounter, drawIssue, drawRequest } from './counter.js';
import { drawKeys } from './keys.js';
import { drawKind, drawKinds } from './kinds.js';
import { drawCertificate, drawRegister } from './register.js';
import { t } from './texts.js';

/** @type {Record<string, Screen>} */
export const desk = {
  '': { tab: t('counter.title'), title: t('counter.title'), draw: drawCounter },
  request: { under: '', title: t('request.title'), draw: drawRequest },
  issue: { under: '', title: t('counter.onPaper'), draw: drawIssue },
  issued: { tab: t('register.tab'), title: t('register.title'), draw: drawRegister },
  certificate: { under: 'issued', title: t('certificate.title'), draw: drawCertificate },
  kinds: { tab: t('kinds.tab'), title: t('kinds.title'), draw: drawKinds },
  kind: { under: 'kinds', title: t('kind.heading'), draw: drawKind },
  keys: { tab: t('keys.title'), title: t('keys.title'), draw: drawKeys },
};
