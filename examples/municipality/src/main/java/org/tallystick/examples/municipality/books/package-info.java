/** Financial system integration: deliveries, payments and netting. */
package org.tallystick.examples.municipality.books;
