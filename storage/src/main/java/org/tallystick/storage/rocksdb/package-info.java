/** RocksDB storage: one database per ledger, one column family per kind of data, one write batch per block. */
package org.tallystick.storage.rocksdb;
