/** The link to the financial system: deliveries, payments and netting. */
package org.tallystick.examples.municipality.books;
