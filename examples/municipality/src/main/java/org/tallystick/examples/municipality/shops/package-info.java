/** The registration, admission and suspension of shops. */
package org.tallystick.examples.municipality.shops;
