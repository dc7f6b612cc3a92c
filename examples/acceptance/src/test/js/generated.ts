// Uses only what the generator made of the OpenAPI document, and Node's own cryptography.
import { createHash, generateKeyPairSync, sign } from 'node:crypto';
import { DefaultApi } from './api/index';

const api = new DefaultApi();
const { publicKey, privateKey } = generateKeyPairSync('ed25519');
const key = publicKey.export({ type: 'spki', format: 'der' }).subarray(-32);
const sender = createHash('sha256').update('tallystick/acct \x01').update(key).digest('hex');
const { body, message } = await api.prepareTokenIssue({ tokenIssueDraft: { sender, call: { symbol: 'EUR', to: sender, amount: '9007199254740993' } } });
const signature = sign(null, Buffer.from(message, 'hex'), privateKey).toString('hex');
const { status, receipt } = await api.submit({ submission: { body, signatures: [`ed25519:${key.toString('hex')}:${signature}`] } });
console.log(status, (await api.queryTokenBalanceOf({ tokenBalanceOf: { asset: receipt.result, account: sender } })).value);
