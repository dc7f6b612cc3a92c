export * from '../kit/qr-picture.js';
