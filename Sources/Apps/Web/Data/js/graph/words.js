import { tr } from "../base.js";
import { groupBy } from "./model.js";

/**
 * Returns text such as "3 pods".
 * @param {number} count
 * @param {string} kind
 */
export function countName(count, kind) {
  const chinese = new Map([["Node", "节点"], ["Container", "容器"], ["request", "请求"]]).get(kind) || ` ${kind}`;
  const english = ["Pod", "Node", "Container"].includes(kind) ? kind.toLowerCase() : kind;
  const plural = english.replace(/s$/, "se").replace(/cy$/, "cie") + "s";
  return tr(`${count} ${count === 1 ? english : plural}`, `${count} 个${chinese}`);
}

/** @param {Card["health"]} health */
export function healthName(health) {
  return { ok: "", pending: tr("not ready", "未就绪"), down: tr("down", "故障") }[health || "ok"];
}

/** @param {GraphMark} mark */
export function markName(mark) {
  return { new: tr("new", "新增"), changed: tr("changed", "有变化"), removed: tr("removed", "已删除") }[mark];
}

/** @param {GraphLink["kind"]} kind */
export function linkName(kind) {
  return {
    selects: tr("selects", "选择"),
    mounts: tr("mounts", "挂载"),
    uses: tr("uses", "使用"),
    routes: tr("has a rule for", "规则指向"),
    sends: tr("sends to", "发往"),
    blocked: tr("is stopped at", "受阻于"),
    scales: tr("scales", "扩缩"),
    joins: tr("also in", "还连接到"),
    calls: tr("calls", "调用"),
  }[kind];
}

/** @param {GraphView} view */
export function emptyText(view) {
  return {
    focus: tr(
      "Nothing to show yet. What a step or a command is about appears here.",
      "暂时没有可显示的内容。当前步骤或命令涉及的对象会显示在这里。"
    ),
    cluster: tr(
      "Nothing is running yet. A cluster's control plane, nodes and pods appear here, and so do Docker's containers.",
      "还没有任何东西在运行。集群的控制平面、节点和 Pod，以及 Docker 容器都会显示在这里。"
    ),
    objects: tr(
      "No objects yet. Deployments, ReplicaSets, pods, Services and Ingresses appear here, " +
        "each inside its owner, with lines for what it selects.",
      "还没有对象。Deployment、ReplicaSet、Pod、Service 和 Ingress 会显示在这里，每个对象画在其属主内部，连线表示选择关系。"
    ),
  }[view];
}

/**
 * Says what a card's colors, lines and nesting show.
 * @param {GraphCard} card
 * @param {Map<string, GraphCard>} cards
 * @param {GraphLink[]} links Those from the card.
 * @param {boolean | null} isMatch
 * @param {boolean} withText False if the card's own text is read anyway.
 */
export function describe(card, cards, links, isMatch, withText) {
  const comma = tr(", ", "，");
  const title = (/** @type {GraphCard} */ { kind, name }) => [kind, name].filter(Boolean).join(" ");
  const was = (/** @type {string | undefined} */ old) => (old ? tr(` (was ${old})`, `（原为 ${old}）`) : "");
  const tones = { match: tr(" (matches)", "（匹配）"), mismatch: tr(" (does not match)", "（不匹配）") };
  const verdicts = { match: "", mismatch: tr(" (problem)", "（有问题）") };
  const facts = card.facts.filter(({ tone }) => withText || tone).map(({ label, text, tone, isTag, old }) =>
    [label, text].filter(Boolean).join(" ") + (tone ? (isTag ? tones : verdicts)[tone] : "") + was(old)
  );
  const ties = [...groupBy(links, ({ kind }) => kind)].map(([kind, all]) => {
    const names = all.slice(0, 8).map(({ to, label, count }) => {
      const notes = [label, count && countName(count, "request")].filter(Boolean).join(comma);
      return (cards.get(to) || card).name + (notes && ` (${notes})`);
    });
    return `${linkName(kind)} ${all.length > 1 ? `${all.length}: ` : ""}${names.join(comma)}`;
  });
  const holder = cards.get(card.parent);
  const namespace = card.thing && card.thing.namespace;
  const words = [
    withText ? (card.number ? `${card.number}. ` : "") + title(card) : card.kind,
    namespace && tr(`namespace ${namespace}`, `命名空间 ${namespace}`),
    card.state,
    healthName(card.health),
    card.oldState && tr(`was ${card.oldState}`, `原为 ${card.oldState}`),
    ...facts,
    holder && tr(`part of ${title(holder)}`, `属于 ${title(holder)}`),
    ...ties,
    card.mark && markName(card.mark),
    card.isMarked && tr("subject of this change", "此变化涉及的对象"),
    card.cause && tr(`cause: ${card.cause}`, `原因：${card.cause}`),
    isMatch && tr("matches the selector", "与选择算符匹配"),
  ];
  return [...new Set(words.filter(Boolean))].join(comma);
}
