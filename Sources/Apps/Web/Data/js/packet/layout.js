import { tr } from "../base.js";

/** Sizes in SVG units. A `y` is relative to the top of a machine. */
const PACKET_GRID = {
  padding: 10,
  gap: 12,
  column: 154,
  /** The distance from a device's left edge to the point where links meet. */
  socket: 17,
  stackWidth: 90,
  otherWidth: 134,
  daemonWidth: 112,
  guestY: 25,
  vethY: 91,
  bridgeY: 124,
  stackY: 162,
  uplinkY: 210,
  machineHeight: 248,
  wireY: 268,
  rowHeight: 290,
};

const MOST_STRETCH = 1.45;

/** The height of a routing rule's line, the width of one of its characters, and the extra height of a veth that has an address. */
const TEXT = { line: 15, character: 6.6, address: 12 };
/** Splits a rule into lines that fit a machine with two columns. A match stays with its flag. */
const RULE_LINE = /\S.{0,34}(?= (?:!|(?<!! )-)|$)|\S.*/g;

/**
 * The grid with its rows spread over a height.
 * @param {number} room
 * @param {{guest: number, veth: number, stack: number}} extra The room that text needs below these three rows.
 */
function stretched(room, extra) {
  const total = extra.guest + extra.veth + extra.stack;
  const factor = Math.max(1, Math.min(MOST_STRETCH, (room - total) / PACKET_GRID.rowHeight));
  const grid = { ...PACKET_GRID };
  const aboveStack = extra.guest + extra.veth;
  /** @type {[keyof PACKET_GRID, number][]} */
  const shifts = [["vethY", extra.guest], ["bridgeY", aboveStack], ["stackY", aboveStack], ["uplinkY", total], ["wireY", total], ["rowHeight", total]];
  for (const [key, shift] of shifts) grid[key] = Math.round(grid[key] * factor) + shift;
  grid.machineHeight += grid.uplinkY - PACKET_GRID.uplinkY + Math.round(20 * (factor - 1));
  return grid;
}

/** The positions of a network's machines and devices, and the links that a packet can follow. */
export class PacketLayout {
  /**
   * @param {PacketNetwork} network
   * @param {number} rowWidth The width at which machines wrap to another row.
   * @param {number} room The height that the diagram may spread over. It never shrinks.
   * @param {boolean} showsRules False to leave out the routes and the NAT rules.
   */
  constructor(network, rowWidth, room, showsRules) {
    this.network = network;
    this.things = new Map(network.things.map((thing) => [thing.id, thing]));
    /** @type {PacketBox[]} Machines and namespaces. */
    this.areas = [];
    /** @type {Map<string, PacketBox>} */
    this.devices = new Map();
    /** @type {PacketLink[]} */
    this.links = [];
    /** @type {PacketPoint[][]} */
    this.wires = [];
    /** @type {Map<string, string>} The device that stands for each namespace. */
    this.homes = new Map();
    /** @type {Map<string, string>} */
    this.peers = new Map(network.links.map(({ from, to }) => [from, to]));
    /** @type {Map<string, string[]>} By the ID of a machine or a namespace. */
    this.rules = new Map(showsRules ? network.routing.map(({ host, rules }) => [host, rules.flatMap((it) => it.match(RULE_LINE) || [])]) : []);
    /** @type {{text: string, x: number, y: number}[]} The rules that are drawn. */
    this.notes = [];
    this.width = 0;
    this.height = 0;

    /** @type {PacketMachine[][]} */
    const rows = [[]];
    const widthOf = (/** @type {PacketMachine[]} */ row) =>
      row.reduce((sum, machine) => sum + machine.width + PACKET_GRID.gap, 0);
    for (const thing of network.things) {
      if (thing.parent || network.switches.includes(thing.id)) continue;
      const machine = this.plan(thing);
      const row = rows[rows.length - 1];
      if (row.length > 0 && widthOf(row) + machine.width > rowWidth) rows.push([machine]);
      else row.push(machine);
    }
    const machines = rows.flat();
    const columns = machines.flatMap((machine) => machine.columns);
    const height = (/** @type {Thing[]} */ things) => TEXT.line * Math.max(0, ...things.map(({ id }) => this.rulesOf(id).length));
    const grid = stretched(room / rows.length, {
      guest: height(columns.flatMap(({ guest }) => guest || [])),
      veth: columns.some(({ veth }) => veth?.addresses?.length) ? TEXT.address : 0,
      stack: height(machines.map(({ thing }) => thing)),
    });
    this.grid = grid;
    const left = rows.length > 1 ? 24 : 2;
    this.width = left + Math.max(280, ...rows.map(widthOf)) - grid.gap + 2;
    rows.forEach((row, index) => {
      const top = 2 + index * grid.rowHeight;
      const y = top + grid.wireY;
      let x = left;
      /** Where the wire that the row's machines share ends. */
      let end = row.some((machine) => this.hasOwnWire(machine)) ? 0 : this.width - 6;
      for (const machine of row) {
        this.placeMachine(machine, x, top);
        const isApart = this.hasOwnWire(machine);
        this.placePort(machine, isApart ? `wire of ${machine.thing.id}` : `wire ${index}`, y);
        if (isApart) this.wires.push([[x + 6, y], [x + machine.width - 12, y]]);
        else end = Math.max(end, x + machine.width - 12);
        x += machine.width + grid.gap;
      }
      if (end > 0) this.wires.push([[6, y], [end, y]]);
      if (index > 0) {
        /** @type {PacketPoint[]} */
        const trunk = [[6, y - grid.rowHeight], [6, y]];
        this.wires.push(trunk);
        this.links.push({ from: `wire ${index - 1}`, to: `wire ${index}`, points: trunk, cost: 1 });
      }
      this.height = y + 18;
    });
    this.placeSwitches(`wire ${rows.length - 1}`, this.height - 18);
  }

  /** @param {string} id A machine's or a namespace's. */
  rulesOf(id) {
    return this.rules.get(id) || [];
  }

  /**
   * Lists the rules of a machine or a namespace.
   * @param {string} id
   * @param {number} x
   * @param {number} top
   */
  placeRules(id, x, top) {
    this.notes.push(...this.rulesOf(id).map((text, index) => ({ text, x, y: top + TEXT.line * (index + 1) })));
  }

  /** @param {PacketMachine} machine The switch's port at the other end of its uplink. */
  portOf({ uplink }) {
    return uplink && this.things.get(this.peers.get(uplink.id) || "");
  }

  /** @param {PacketMachine} machine True if its port is in no bridge, so that only a router leads to the other machines. */
  hasOwnWire(machine) {
    return this.network.switches.includes(this.portOf(machine)?.parent || "");
  }

  /** @param {string} id */
  children(id) {
    return this.network.things.filter((thing) => thing.parent === id);
  }

  /**
   * @param {Thing} thing
   * @returns {PacketMachine}
   */
  plan(thing) {
    const grid = PACKET_GRID;
    const children = this.children(thing.id);
    const guests = children.filter((child) => ["Pod", "Container", "netns"].includes(child.icon));
    const uplink = children.find((child) => child.name === "eth0" && !guests.includes(child));
    /** @type {PacketMachine} */
    const machine = { thing, columns: [], others: [], uplink, width: 0 };
    const column = (/** @type {Thing} */ veth) => {
      const device = this.things.get(this.peers.get(veth.id) || "");
      const guest = guests.find((other) => device && device.id === `${other.id}/${device.name}`);
      return guest ? { veth, guest, device } : { veth };
    };
    for (const child of children) {
      if (child === uplink || guests.includes(child)) continue;
      if (child.kind === "bridge") {
        const ports = this.children(child.id).map(column);
        for (const port of ports.length ? ports : [{}]) {
          machine.columns.push(Object.assign({ bridge: child }, port));
        }
      } else if (this.peers.has(child.id)) machine.columns.push(column(child));
      else machine.others.push(child);
    }
    for (const guest of guests) this.addOtherColumns(guest, machine.columns);
    const stack = grid.stackWidth + machine.others.length * (grid.otherWidth + 14);
    const bottom = 160 + (machine.others.some(isFlannelTun) ? grid.daemonWidth + 14 : 0);
    const columns = machine.columns.length * grid.column - 20;
    const rules = Math.max(0, ...this.rulesOf(thing.id).map(({ length }) => 2 * grid.socket + TEXT.character * length));
    machine.width = Math.max(bottom, stack, columns, rules) + 12 + 2 * grid.padding;
    return machine;
  }

  /**
   * Gives a column to an unconnected namespace, and to each device of a named one that doesn't lead to the machine.
   * @param {Thing} guest
   * @param {PacketMachine["columns"]} columns
   */
  addOtherColumns(guest, columns) {
    const devices = guest.kind === "netns" ? this.children(guest.id).flatMap((own) => [own, ...this.children(own.id)]) : [];
    for (const device of devices) {
      if (columns.some((column) => column.device === device)) continue;
      const last = columns.map((column) => column.guest).lastIndexOf(guest);
      // A bridge spans adjacent columns, so none goes between two of its ports.
      const isAdjacent = last >= 0 && !(columns[last + 1] && columns[last + 1].bridge && columns[last + 1].bridge === columns[last].bridge);
      columns.splice(isAdjacent ? last + 1 : columns.length, 0, { guest, device });
    }
    if (!columns.some((column) => column.guest === guest)) columns.push({ guest });
  }

  /**
   * Links the veth pairs whose ends are both in namespaces, or both on the machine.
   * @param {PacketMachine} machine
   */
  connectPairs({ columns }) {
    const ends = columns.flatMap(({ veth, device }) => (veth && device ? [] : [veth || device]));
    let count = 0;
    for (const end of ends) {
      const from = end && this.devices.get(end.id);
      const to = end && this.devices.get(this.peers.get(end.id) || "");
      if (!from || !to || from.x >= to.x) continue;
      const offset = 9 + 5 * (count++ % 3);
      const isInNamespace = Boolean(columns.find((column) => column.device === end));
      const y = isInNamespace ? from.y + from.height + offset : from.y - offset;
      const [start, stop] = [packetSocket(from), packetSocket(to)];
      this.links.push({ from: from.id, to: to.id, points: [start, [start[0], y], [stop[0], y], stop], cost: 1 });
    }
  }

  /**
   * @param {Omit<Thing, "icon">} thing
   * @param {number} x
   * @param {number} y
   * @param {number} width
   * @param {number} height
   */
  addDevice(thing, x, y, width, height) {
    const { id, kind = "", name, addresses = [], isDown, isLoose } = thing;
    const box = { id, kind, name, detail: addresses.join(" "), isDown, isLoose, x, y, width, height };
    this.devices.set(id, box);
    return box;
  }

  /**
   * Links two devices. The horizontal part runs along the top of the second, clear of its label.
   * @param {PacketBox} from
   * @param {PacketBox} to
   * @param {number} [cost]
   */
  connect(from, to, cost = 1) {
    const [start, end] = [packetSocket(from), packetSocket(to)];
    let rise = 0;
    if (from.kind === "vxlan" || to.kind === "process") rise = 9;
    else if (from.kind === "process" || to.kind === "bridge") rise = 4;
    const y = from.kind === "stack" && from.y === to.y ? end[1] : to.y - rise;
    /** @type {PacketPoint[]} */
    const points = [start, [start[0], y], [end[0], y], end];
    this.links.push({ from: from.id, to: to.id, points, cost });
  }

  /**
   * @param {PacketMachine} machine
   * @param {number} left
   * @param {number} top
   */
  placeMachine(machine, left, top) {
    const { grid } = this;
    const { thing, columns, others, uplink, width } = machine;
    const x = left + grid.padding + 6;
    const inner = width - 2 * grid.padding - 12;
    const omitted = this.network.omitted.find((entry) => entry.machine === thing.id);
    const hasGuests = columns.some((column) => column.veth || column.guest);
    const skipped = hasGuests ? 0 : (columns.length > 0 ? grid.bridgeY - 6 : grid.stackY) - grid.guestY;
    this.areas.push({
      id: thing.id,
      kind: "machine",
      name: thing.name,
      detail: omitted ? tr(`+${omitted.count} not shown`, `另有 ${omitted.count} 个未显示`) : "",
      x: left,
      y: top + skipped,
      width,
      height: grid.machineHeight - skipped,
    });
    const routing = { id: `${thing.id} stack`, kind: "stack", name: tr("routing", "路由") };
    const stack = this.addDevice(routing, x, top + grid.stackY, grid.stackWidth, 34);
    stack.detail = tr("kernel", "内核");
    this.homes.set(thing.id, stack.id);
    this.placeRules(thing.id, x + 2 * grid.socket, stack.y + stack.height);
    const span = inner - (others.some(isFlannelTun) ? grid.daemonWidth + 14 : 0);
    const exit = uplink && this.addDevice(uplink, x, top + grid.uplinkY, span, span < 200 ? 34 : 28);
    // The higher cost sends a tunnel's packets through its own link to the uplink.
    if (exit) this.connect(stack, exit, 3);

    let next = x + grid.stackWidth + 14;
    for (const other of others) {
      let last = this.addDevice(other, next, stack.y, grid.otherWidth, 34);
      this.connect(stack, last, 3);
      next += grid.otherWidth + 14;
      if (isFlannelTun(other)) {
        const process = { id: `${thing.id} flanneld`, kind: "process", name: "flanneld" };
        const daemon = this.addDevice(process, x + span + 14, top + grid.uplinkY, grid.daemonWidth, 34);
        daemon.detail = tr("user space", "用户态");
        this.connect(last, daemon);
        last = daemon;
      }
      if (exit && (last.kind === "vxlan" || last.kind === "process")) this.connect(last, exit);
    }
    columns.forEach((_, index) => this.placeColumn(machine, index, x, top, stack));
    this.connectPairs(machine);
  }

  /**
   * @param {PacketMachine} machine
   * @param {number} index
   * @param {number} left
   * @param {number} top
   * @param {PacketBox} stack
   */
  placeColumn(machine, index, left, top, stack) {
    const { grid } = this;
    const { bridge, veth, guest, device } = machine.columns[index];
    const x = left + index * grid.column;
    const width = grid.column - 20;
    const toStack = (/** @type {PacketBox} */ box) => {
      const [start, end] = [packetSocket(box), packetSocket(stack)];
      const y = stack.y - 7;
      /** @type {PacketPoint[]} */
      const points = [start, [start[0], y], [end[0], y], end];
      this.links.push({ from: box.id, to: stack.id, points, cost: 1 });
    };
    let bar = bridge && this.devices.get(bridge.id);
    if (bridge && !bar) {
      const count = machine.columns.filter((column) => column.bridge === bridge).length;
      const span =
        index + count === machine.columns.length
          ? machine.width - 2 * grid.padding - 12 - index * grid.column
          : count * grid.column - 20;
      const isNarrow = span < 210;
      bar = this.addDevice(bridge, x, top + grid.bridgeY - (isNarrow ? 6 : 0), span, isNarrow ? 34 : 26);
      toStack(bar);
    }
    const port = veth && this.addDevice(veth, x, top + grid.vethY, width, 22 + (veth.addresses?.length ? TEXT.address : 0));
    if (port && bar) this.connect(port, bar);
    else if (port && !port.isLoose) toStack(port);
    if (!guest) return;
    const { id, icon: kind, name } = guest;
    const y = top + grid.guestY;
    const isContinued = index > 0 && machine.columns[index - 1].guest === guest;
    if (isContinued) this.areas[this.areas.length - 1].width += grid.column;
    else this.areas.push({ id, kind, name, detail: "", x: x - 6, y, width: width + 12, height: 60 + TEXT.line * this.rulesOf(id).length });
    if (!isContinued) this.placeRules(id, x - 2, y + 54);
    if (!device) return;
    const end = this.addDevice(device, x, y + 21, width, 34);
    if (port) this.connect(end, port);
    // A container on two networks has a column for each.
    const first = this.homes.get(id);
    if (first) this.links.push({ from: first, to: end.id, points: [], cost: 1 });
    else this.homes.set(id, end.id);
  }

  /**
   * Connects a machine's uplink to the wire, through its port on the switch.
   * @param {PacketMachine} machine
   * @param {string} wire
   * @param {number} y
   */
  placePort(machine, wire, y) {
    const uplink = machine.uplink && this.devices.get(machine.uplink.id);
    const port = this.portOf(machine);
    if (!uplink || !port) return;
    const box = this.addDevice(port, uplink.x, y - 11, 2 * PACKET_GRID.socket, 22);
    box.kind = "port";
    this.connect(uplink, box);
    this.links.push({ from: box.id, to: wire, points: [packetSocket(box)], cost: 1 });
  }

  /**
   * Hangs the switches' own interfaces below the last wire.
   * @param {string} wire
   * @param {number} y
   */
  placeSwitches(wire, y) {
    const own = this.network.switches.flatMap((id) => this.children(id));
    const unplaced = own.filter((thing) => !this.devices.has(thing.id));
    const width = 220;
    const routed = own.flatMap(({ id }) => this.devices.get(id) || []);
    // A router hangs below the shared wire, so that its other port leads away from that wire.
    let x = routed.length > 0 ? 40 : Math.max(16, (this.width - unplaced.length * (width + 10)) / 2);
    for (const thing of unplaced) {
      const box = this.addDevice(thing, x, y + (routed.length > 0 ? 16 : 11), width, 22);
      box.name = this.isRouted(thing.parent) ? tr("router", "路由器") : thing.id;
      const socket = packetSocket(box);
      this.links.push({ from: box.id, to: wire, points: [socket, [socket[0], y]], cost: 1 });
      for (const port of routed) {
        const start = packetSocket(port);
        const below = box.y + box.height + 6;
        this.links.push({ from: port.id, to: box.id, points: [start, [start[0], below], [socket[0], below], socket], cost: 1 });
      }
      if (thing.parent && !this.homes.has(thing.parent)) this.homes.set(thing.parent, box.id);
      x += width + 10;
      this.width = Math.max(this.width, x);
      this.height = box.y + box.height + (routed.length > 0 ? 16 : 3);
    }
  }

  /**
   * True for a switch that has a port outside its bridge, and so routes between the machines.
   * @param {string | undefined} id
   */
  isRouted(id) {
    return this.children(id || "").some((device) => this.peers.has(device.id));
  }

  /**
   * The device where a hop is drawn; undefined if its namespace is not shown.
   * @param {{host: string, device?: string}} hop
   */
  deviceOf(hop) {
    return (
      this.devices.get(`${hop.host}/${hop.device}`) || this.devices.get(this.homes.get(hop.host) || "")
    );
  }

  /**
   * The cheapest route between two devices; null if there is none.
   * @param {string} from
   * @param {string} to
   * @returns {{cost: number, ids: string[], points: PacketPoint[]} | null}
   */
  route(from, to) {
    /** @type {{cost: number, ids: string[], points: PacketPoint[]}[]} */
    const open = [{ cost: 0, ids: [from], points: [] }];
    const done = new Set();
    for (let best = open.pop(); best; best = open.sort((a, b) => b.cost - a.cost).pop()) {
      const here = best.ids[best.ids.length - 1];
      if (here === to) return Object.assign(best, { points: withoutSpurs(best.points) });
      if (done.has(here)) continue;
      done.add(here);
      for (const link of this.links) {
        if (link.from !== here && link.to !== here) continue;
        const isForward = link.from === here;
        open.push({
          cost: best.cost + link.cost,
          ids: [...best.ids, isForward ? link.to : link.from],
          points: [...best.points, ...(isForward ? link.points : [...link.points].reverse())],
        });
      }
    }
    return null;
  }
}

/**
 * The point of a device where its links meet and a packet rests.
 * @param {PacketBox} box
 * @returns {PacketPoint}
 */
export function packetSocket(box) {
  return [box.x + PACKET_GRID.socket, box.y + box.height / 2];
}

/**
 * Removes repeated points and dead ends, so that a bridged frame does not seem to visit the
 * bridge's own interface.
 * @param {PacketPoint[]} points
 */
function withoutSpurs(points) {
  /** @type {PacketPoint[]} */
  const kept = [];
  for (const point of points) {
    if (String(kept[kept.length - 2]) === String(point)) kept.pop();
    else if (String(kept[kept.length - 1]) !== String(point)) kept.push(point);
  }
  return kept;
}

/**
 * True for the TUN device that flanneld's UDP backend reads.
 * @param {Thing} device
 */
function isFlannelTun(device) {
  return device.kind === "tun" && device.name.startsWith("flannel");
}
