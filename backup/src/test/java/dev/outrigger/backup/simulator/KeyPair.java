package dev.outrigger.backup.simulator;

/** The keys of the age format that simulated nodes use. They protect nothing else. */
enum KeyPair {
    FIRST(
            "age10sunrzvuqqx73xqzfghnpvrydhy8gqu65h07kaw2qjlxxpfn2u7s5cchs5",
            "AGE-SECRET-KEY-17600PHL280WJ7U0Y7FX90PTM3TLH7T7HA2K3HTSUMX9E5Y6HA3RSU07X0A"),
    SECOND(
            "age1d3flyl6qy0hlk9a74qt3q5krmfknhgfdj0j22e6zh34d58jl03fq34jv3s",
            "AGE-SECRET-KEY-19PXVK7QF635V75AT6MU27EPD3GPLLMLAUMSYHULW3ZA7T807Z0KQ3MK9KC");

    final String recipient;
    final String identity;

    KeyPair(String recipient, String identity) {
        this.recipient = recipient;
        this.identity = identity;
    }
}
