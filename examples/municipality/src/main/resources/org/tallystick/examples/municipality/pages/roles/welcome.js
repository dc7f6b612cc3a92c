// The landing page for a URL without a role.
/** @import { Screen } from '../kit/router.js' */
import { t } from '../common/texts.js';
import { town } from '../common/town.js';
import { card, el, link, linkButton, row } from '../kit/kit.js';

export const narrow = true;

function benefitsEntries() {
  const home = linkButton('resident', t('welcome.home'), { primary: true });
  const buttons = row(home, linkButton('holder', t('welcome.useCredit')), linkButton('till', t('welcome.openTill')));
  return card(t('welcome.question'), buttons, el('p', link('office', t('welcome.office'))));
}

function agreementsEntries() {
  const staff = linkButton('contracts', t('welcome.contracts'), { primary: true });
  return card(t('welcome.agreements'), row(staff, linkButton('supplier', t('welcome.supplier'))));
}

function careEntries() {
  const mother = linkButton('mother', t('welcome.mother'), { primary: true });
  const buttons = row(mother, linkButton('carer', t('welcome.carer')), linkButton('midwife', t('welcome.midwife')));
  return card(t('welcome.care'), buttons, el('p', link('care', t('welcome.careOffice'))));
}

function papersEntries() {
  const ask = linkButton('papers', t('welcome.resident'), { primary: true });
  const buttons = row(ask, linkButton('check', t('welcome.check')), linkButton('notary', t('welcome.notary')));
  const links = [el('p', link('desk', t('welcome.papersOffice'))), el('p', link('advice', t('welcome.advice')))];
  return card(t('welcome.papers'), buttons, links);
}

function pollsEntries() {
  const vote = el('a.go.primary', { href: 'vote.html' }, t('welcome.vote'));
  const buttons = row(vote, linkButton('results', t('welcome.results')));
  return card(t('welcome.polls'), buttons, el('p', link('polls', t('welcome.pollsOffice'))));
}

const ENTRIES = {
  BENEFITS: benefitsEntries,
  AGREEMENTS: agreementsEntries,
  CARE: careEntries,
  PAPERS: papersEntries,
  POLLS: pollsEntries,
};

function drawWelcome() {
  if (!town.isOperator) {
    return card(t('welcome.question'), row(linkButton('audit', t('welcome.audit'), { primary: true })));
  }
  return town.subjects.map((subject) => ENTRIES[subject]());
}

/** @type {Record<string, Screen>} */
export const screens = { '': { title: t('welcome.title'), draw: drawWelcome } };
