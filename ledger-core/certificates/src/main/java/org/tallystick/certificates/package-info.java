/** Issues, presents and checks certificates, as a printed code and as SD-JWT VC. */
package org.tallystick.certificates;
