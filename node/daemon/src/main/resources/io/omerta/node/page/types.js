// The answers of the node, for the type checker. Browsers do not load this file.

/**
 * @typedef {{short_id: string, name: string, listed: boolean, connected: boolean, expelled: boolean}} Member
 * @typedef {{short_id: string, steward: string, listed: boolean, offer: string, troubles: string[], warnings: string[], notes?: string[],
 *   connection: string[], peers_connected: number, version: string, port: number, network: string, pricing?: string}} Status
 * @typedef {{day: string, seconds_lent: number, seconds_used: number}} Day
 * @typedef {{vm: string, direction: string, short_id: string, name: string, since: string, seconds: number, credits: string,
 *   free: boolean, running: boolean}} Rental
 * @typedef {{lending_credits: string, renting_credits: string, grants_and_gifts_credits: string,
 *   payments_made_credits: string, seconds_lent: number, seconds_used: number, days: Day[], rentals: Rental[]}} Earnings
 * @typedef {{name: string, name_taken: boolean, claims: Record<string, string>, out: boolean, folder: string, invited: boolean,
 *   lends: boolean, paused: boolean, opens_port: boolean, earnings: Earnings, image: {state: string, text: string}}} Owner
 * @typedef {{since: string, peer: string, credits: string, for: string, state: string}} Payment
 * @typedef {{spendable_credits: string, free_credits: string, locked_credits: string, incoming_credits: string, payments: Payment[]}} Wallet
 * @typedef {{consumer_id: string, consumer_name: string}} Consumer
 * @typedef {Consumer & {session: string, cpus: number, memory_bytes: number, seconds: number, running: boolean, notice?: {seconds: number}}} Vm
 * @typedef {{status: Status, members: Member[], owner: Owner, wallet: Wallet, hosted: {machines: Vm[], waiting: Consumer[]} | null}} Overview
 * @typedef {{revision: string, lends: boolean, vms: number, cores: number, memory_mib: number, hours: string, price: string,
 *   free_for: string[], cores_max: number, memory_mib_max: number, obstacle: string}} Lending
 * @typedef {{id: string, state: string, since: string, command: string, tasks: number, done: number, running: number,
 *   waiting_for: string, stopped_because: string, credits: string, failed?: number}} Job
 * @typedef {Job & {failures: {task: number, exit_code: number, problem: string}[], more_logs: boolean,
 *   logs: {title: string, is_error: boolean, is_cut: boolean, text: string}[]}} JobDetail
 */

/**
 * One section of the page. `enter` is called when it appears, and `draw` every few seconds while it is shown.
 *
 * @typedef {{enter?: (now: Overview) => unknown, draw: (now: Overview, part: string) => unknown}} View
 */

export {};
