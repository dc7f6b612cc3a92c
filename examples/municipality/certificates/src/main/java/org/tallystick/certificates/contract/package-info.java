/** The trust registry for certificates: kinds, issuer keys and revocations. Contains no personal data. */
package org.tallystick.certificates.contract;
