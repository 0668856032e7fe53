/** Runs the nodes of a host as processes on loopback, behind a real HAProxy and watched by a real Prometheus. */
package dev.outrigger.example.hosts.scenario;
