import { el, tr } from "../base.js";
import { shortenPacketLabel } from "./diagram.js";

/**
 * A packet's headers as nested boxes. Every possible level has a permanent box, and an unused one
 * collapses, so that the style sheet can animate encapsulation in both directions.
 */
export class PacketHeaders {
  constructor() {
    this.element = el("div", { class: "packet-headers" });
    /** @type {HTMLElement} */
    let parent = this.element;
    this.levels = Array.from({ length: 8 }, (_, level) => {
      const row = el("div", { class: "packet-header-row" });
      const box = el("div", { class: `packet-header absent${level < 4 ? " outer" : ""}` });
      box.append(el("div", { class: "packet-header-clip" }, row));
      parent.append(box);
      parent = box;
      return { box, row };
    });
  }

  /**
   * @param {PacketHop} hop
   * @param {Map<string, string>} owners The name of the pod or machine that has each address.
   */
  show(hop, owners) {
    /** @type {Map<number, PacketHeader>} */
    const headers = new Map();
    let level = -1;
    for (const header of hop.headers) {
      const first = (header.outer ? 0 : 4) + (header.name === "Ethernet" ? 0 : 1);
      level = Math.max(level + 1, first);
      headers.set(level, header);
    }
    this.levels.forEach(({ box, row }, index) => {
      const header = headers.get(index);
      box.classList.toggle("absent", !header);
      row.setAttribute("aria-hidden", String(!header));
      // The old text stays while its box collapses.
      if (!header) return;
      const names = new Map([["Payload", tr("Data", "数据")], ["Quoted packet", tr("Quote", "原始报文")]]);
      row.replaceChildren(
        el("b", null, header.added ? "+ " : "", names.get(header.name) || header.name),
        el("span", { class: "packet-fields" }, packetFields(header, owners)),
        el("span", { class: "packet-size" }, `${header.bytes} B`)
      );
    });
  }
}

/**
 * @param {PacketHeader} header
 * @param {Map<string, string>} owners
 * @returns {Child[]}
 */
function packetFields(header, owners) {
  const find = (/** @type {string} */ name) => header.fields.find((field) => field.name === name);
  const show = (/** @type {string} */ name, prefix = "") => {
    const field = find(name);
    if (!field) return null;
    const text = prefix + (name === "type" ? field.value.replace(/^\d+ /, "") : field.value);
    const owner = header.name === "IPv4" && owners.get(field.value);
    const title = field.was && tr(`Was ${field.was}`, `原为 ${field.was}`);
    return [
      el(field.was ? "mark" : "span", { title }, text),
      owner && el("small", null, " ", shortenPacketLabel(owner, 13)),
      " ",
    ];
  };
  if (header.name === "ARP") {
    const operation = find("operation");
    return operation && operation.value === "request"
      ? [show("target IP", "who-has "), show("sender IP", "tell ")]
      : [show("sender IP"), show("sender MAC", "is-at ")];
  }
  const port = find("source port") ? " port" : "";
  return [
    find(`source${port}`) && [show(`source${port}`), "→ ", show(`destination${port}`)],
    show("TTL", "TTL\u00a0"),
    show("type"),
    show("next-hop MTU", "MTU "),
    show("flags"),
    show("VNI", "VNI "),
  ];
}

/**
 * The name of the packet itself, without its tunnel: `ICMP echo request`, `TCP SYN`.
 * @param {PacketHop} hop
 */
export function packetName(hop) {
  const header = hop.headers.filter((other) => !other.outer && other.fields.length > 0).pop();
  if (!header) return tr("Frame", "帧");
  const field = header.fields.find(({ name }) => ["operation", "type", "flags"].includes(name));
  return field ? `${header.name} ${field.value.replace(/^\d+ /, "")}` : header.name;
}

/**
 * What has happened to a packet since its previous hop.
 * @param {PacketHop} hop
 * @returns {{kind: "tunnel" | "field", text: string}[]}
 */
export function packetChanges(hop) {
  /** @type {{kind: "tunnel" | "field", text: string}[]} */
  const changes = [];
  const added = hop.headers.filter((header) => header.added && header.outer);
  if (added.length > 0) {
    const name = added[added.length - 1].name;
    const bytes = added.reduce((sum, header) => sum + header.bytes, 0);
    const text = tr(`Encapsulated in ${name}: +${bytes} bytes`, `${name} 封装：+${bytes} 字节`);
    changes.push({ kind: "tunnel", text });
  }
  if (hop.removed.length > 1) {
    const names = hop.removed.join(", ");
    changes.push({ kind: "tunnel", text: tr(`Decapsulated: ${names} removed`, `解封装：去掉 ${names}`) });
  } else if (hop.removed.length === 1) {
    const name = hop.removed[0];
    changes.push({ kind: "field", text: tr(`${name} header removed`, `去掉 ${name} 首部`) });
  }
  const isReply = hop.role === "reply";
  const labels = new Map([
    ["source", isReply ? tr("Reverse DNAT", "还原 DNAT") : "SNAT"],
    ["destination", isReply ? tr("Reverse SNAT", "还原 SNAT") : "DNAT"],
    ["source port", tr("Source port", "源端口")],
    ["destination port", tr("Destination port", "目的端口")],
  ]);
  for (const header of hop.headers) {
    const changed = header.fields.filter((field) => field.was);
    if (header.name !== "Ethernet") {
      for (const { name, was, value } of changed) {
        changes.push({ kind: "field", text: `${labels.get(name) || name} ${was} → ${value}` });
      }
    } else if (changed.length > 0 || (header.added && !header.outer)) {
      changes.push({ kind: "field", text: tr("New MAC addresses", "新的 MAC 地址") });
    }
  }
  return changes;
}
