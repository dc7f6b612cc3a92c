// What approver and auditor read for the calls of a scheme's order.
import { defineCallSentences } from '../kit/oversight.js';
import { describeOffer } from './rules.js';

defineCallSentences({ 'offers.Describe': ({ offer }) => `${offer.title}: ${describeOffer(offer)}` });
