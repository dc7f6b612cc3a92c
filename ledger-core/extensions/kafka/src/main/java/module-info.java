/** A Kafka Connect source connector. It has no Java API: a worker loads it from its plugin path. */
@SuppressWarnings("requires-automatic") // Kafka has no descriptors
module org.tallystick.kafka {
    requires connect.api;
    requires kafka.clients;
    requires org.tallystick.client;
}
