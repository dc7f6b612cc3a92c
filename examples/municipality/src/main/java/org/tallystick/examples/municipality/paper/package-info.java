/** Cards, PINs and coupons. */
package org.tallystick.examples.municipality.paper;
