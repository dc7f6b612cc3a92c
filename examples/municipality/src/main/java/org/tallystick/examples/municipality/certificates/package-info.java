/** Certificates: their kinds, requests, issuing, revoking, and the issuer's keys. */
package org.tallystick.examples.municipality.certificates;
