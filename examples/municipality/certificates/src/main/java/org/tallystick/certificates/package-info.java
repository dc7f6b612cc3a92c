/** Issues, presents and verifies certificates (verifiable credentials), as printed QR codes and as SD-JWT VC. */
package org.tallystick.certificates;
