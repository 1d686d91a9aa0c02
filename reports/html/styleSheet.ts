/** The looks of the page: light and dark, narrow, and on paper. */
export const styleSheet = `
:root { color-scheme: light; --page: #fff; --ink: #1b2028; --soft: #525b68; --rule: #d7dce3; --link: #0a56b8;
  --good: #dcf3e2; --good-ink: #1a7337; --bad: #fde2e0; --bad-ink: #b3231a; --warn: #fcf0cc; --warn-ink: #825a00;
  --busy: #d9e9fd; --busy-ink: #1c5fb8; --idle: #f0f2f5; --idle-ink: #a3abb6; }
@media screen and (prefers-color-scheme: dark) {
  :root { color-scheme: dark; --page: #12161c; --ink: #e6eaf0; --soft: #aab3c0; --rule: #343c48; --link: #82b7ff;
    --good: #16351f; --good-ink: #63cf86; --bad: #47201e; --bad-ink: #ff948c; --warn: #3b3010; --warn-ink: #e6bd55;
    --busy: #17304f; --busy-ink: #7ab3fb; --idle: #20262f; --idle-ink: #596372; }
}
.good { --tone: var(--good); --edge: var(--good-ink); }
.bad { --tone: var(--bad); --edge: var(--bad-ink); }
.warn { --tone: var(--warn); --edge: var(--warn-ink); }
.busy { --tone: var(--busy); --edge: var(--busy-ink); }
.idle, .head { --tone: var(--idle); --edge: var(--idle-ink); }

* { box-sizing: border-box; }
body { max-width: 1200px; margin: 0 auto; padding: 20px; background: var(--page); color: var(--ink);
  font: 15px/1.45 system-ui, sans-serif; overflow-wrap: break-word; }
h1 { margin: 4px 0 8px; font-size: 1.35rem; line-height: 1.35; }
header p { font-size: 13px; }
h2 { margin: 28px 0 8px; font-size: 1.25rem; }
h3 { margin: 22px 0 8px; font-size: 1.05rem; }
summary h3 { display: inline; }
h4 { margin: 16px 0 4px; }
p { margin: 4px 0; }
a { color: var(--link); }
code, pre, svg { font-family: ui-monospace, "DejaVu Sans Mono", Consolas, monospace; }
code, pre { font-size: 13px; white-space: pre-wrap; overflow-wrap: anywhere; }
summary { padding: 3px 0; cursor: pointer; }
:focus-visible { outline: 2px solid var(--link); outline-offset: 1px; }
.soft, small, figcaption { color: var(--soft); font-size: 13px; }
.tag { padding: 1px 8px; border-radius: 10px; background: var(--tone); font-size: 13px; font-weight: normal; white-space: nowrap; }
.clauses { margin: 0; padding: 0; list-style: none; line-height: 1.8; }
.promises { margin: 4px 0; padding-left: 1.6em; }
.promises li { padding: 1px 0 1px 4px; }
.kept { list-style-type: "\\2713"; }
.kept ::marker { color: var(--good-ink); }
.search { width: min(100%, 24em); padding: 4px 8px; font: inherit; }
.claim { margin: 8px 0; padding: 8px 12px; border-left: 4px solid var(--edge); border-radius: 4px; background: var(--tone); }
.claim > b { display: block; color: var(--edge); font-size: 13px; }
.pair { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 0 12px; }
.tiles { display: flex; flex-wrap: wrap; gap: 0 8px; }
.tiles p { flex: 1 0 110px; padding: 6px 12px; border-radius: 4px; background: var(--tone); font-size: 13px; }
.tiles b { display: block; font-size: 1.3rem; }
.incidents { margin: 16px 0; }
.incidents .heads, .incidents summary { display: grid; grid-auto-flow: column; grid-template-columns: minmax(0, 1.6fr); grid-auto-columns: minmax(0, 1fr); gap: 12px; padding: 4px 0; border-bottom: 1px solid var(--rule); font-size: 14px; }
.incidents .heads { color: var(--soft); font-size: 13px; font-weight: bold; }
.incidents h3 { margin: 10px 0 0; font-size: 14px; }
.incidents summary span:first-child::before { content: "\\25B8  "; color: var(--soft); }
.incidents [open] > summary span:first-child::before { content: "\\25BE  "; }
.incidents details details > summary { color: var(--soft); }
.finding > h3:first-child { margin-top: 6px; }
.changes tbody th { width: 30%; white-space: normal; }
.race { margin: 8px 0; border-collapse: collapse; font-size: 13px; }
.race th, .race td { padding: 3px 10px; border-left: 6px solid var(--page); text-align: left; vertical-align: top; }
.race .busy { background: var(--tone); }
.fact { margin: 8px 0 8px 4px; padding-left: 16px; border-left: 2px solid var(--rule); }
.proof td:nth-child(2) { width: 1%; white-space: nowrap; }
.finding { margin: 8px 0; padding: 6px 16px; border: 1px solid var(--rule); border-radius: 8px; }
.promise, pre { margin: 8px 0; padding-left: 12px; border-left: 4px solid var(--rule); font-size: 14px; }
figure { margin: 12px 0; }
.steps { margin: 4px 0; padding-left: 3.2em; }
.step ul { margin: 2px 0 8px; padding-left: 18px; font-size: 13px; }
.command { display: grid; grid-template-columns: 1fr auto; gap: 0 8px; align-items: start; margin: 8px 0; }
.command small { grid-column: 1 / -1; }
.command code, button { padding: 5px 10px; border-radius: 4px; background: var(--idle); color: inherit; }
button { border: 1px solid var(--idle-ink); cursor: pointer; }

.scroll { overflow-x: auto; }
table { width: 100%; border-collapse: collapse; font-size: 14px; }
th, td { padding: 4px 12px 4px 0; border-bottom: 1px solid var(--rule); text-align: left; vertical-align: top; }
thead th { color: var(--soft); font-size: 13px; }
tbody th { width: 1%; font-weight: normal; white-space: nowrap; }
tbody th code { display: inline-block; width: max-content; max-width: 28em; }
.listing td { white-space: nowrap; }
.compared table { table-layout: fixed; }
.compared th:first-child { width: 22%; white-space: normal; }
.timeline table { min-width: 900px; table-layout: fixed; font-size: 12px; }
.timeline th, .timeline td { padding: 2px; border: 0; font-size: 12px; font-weight: normal; }
.timeline th:first-child { width: 170px; white-space: normal; }
.timeline td > * { display: block; padding: 0 4px; border: 2px solid var(--tone); border-radius: 4px; background: var(--tone); }
.timeline td > strong { border-color: var(--ink); }
.cell { display: inline-block; max-width: 100%; margin-right: 8px; }
mark { padding: 0 4px; border-radius: 3px; background: var(--idle); color: inherit; font-weight: bold; }
td:last-child mark { background: var(--bad); }
.sequence { min-width: calc(220px + var(--lanes) * 170px); margin: 8px 0; padding: 0; list-style: none; }
.sequence li { position: relative; display: grid; grid-template-columns: 64px minmax(0, 1fr) 190px; gap: 0 8px; }
.sequence li > span, .sequence code { align-self: center; font-size: 12px; }
.sequence li > span { text-align: right; }
.sequence .heads, .sequence .lanes { display: grid; grid-template-columns: repeat(calc(2 * var(--lanes)), minmax(0, 1fr)); text-align: center; }
.sequence .lanes { align-items: center; background: linear-gradient(to right, transparent calc(50% - 1px), var(--rule) 0 calc(50% + 1px), transparent 0) 0 0 / calc(100% / var(--lanes)); }
.sequence p { margin: 4px 0; color: var(--soft); font: 12px/1.3 ui-monospace, "DejaVu Sans Mono", Consolas, monospace; overflow-wrap: anywhere; }
.sequence .key p { color: var(--ink); }
.sequence .note { margin: 3px 4px; padding: 2px 6px; border: 1px solid var(--edge); border-radius: 4px; background: var(--tone); }
.arrow { --line: currentColor; position: relative; padding: 0 12px 2px; border-bottom: 1.5px solid var(--line); }
.arrow span { background: var(--page); }
.arrow::after { content: ""; position: absolute; bottom: -6px; border: 5px solid transparent; }
.arrow.right::after { right: 0; border-right: 0; border-left: 9px solid var(--line); }
.arrow.left::after { left: 0; border-left: 0; border-right: 9px solid var(--line); }
.arrow.late { --line: var(--warn-ink); border-bottom-style: dashed; }
.arrow.lost { --line: var(--bad-ink); border-bottom-style: dotted; }
.arrow.lost::after { content: "\\2715"; bottom: -9px; border: 0; color: var(--line); font-size: 14px; }
.unseen { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }

.wide { display: block; width: 100%; min-width: 1000px; font-size: 10.6px; }
text { fill: var(--ink); }
text.soft, .reference > g:first-child text { fill: var(--soft); font-size: inherit; }
.strong, .breaks-text, .parts-text { font-weight: bold; }
rect { fill: var(--tone); stroke: var(--edge); stroke-width: .7; }
rect.none { fill: none; stroke: none; }
a:hover .head { stroke: var(--link); stroke-width: 2; }
.reference { font-style: italic; }
.reference rect { fill: var(--page); stroke-dasharray: 4 3; stroke-width: 1.2; }
.rule { stroke: var(--rule); }
.parts { stroke: var(--warn-ink); stroke-width: 2; stroke-dasharray: 5 3; }
.parts-text { fill: var(--warn-ink); }
.breaks { fill: none; stroke: var(--bad-ink); stroke-width: 2; }
.breaks-text { fill: var(--bad-ink); }
.series { fill: none; stroke: var(--busy-ink); stroke-width: 2; }
.s1, .s5 { stroke: var(--bad-ink); stroke-dasharray: 8 4; }
.s2, .s6 { stroke: var(--good-ink); stroke-dasharray: 2 4; }
.s3, .s7 { stroke: var(--warn-ink); stroke-dasharray: 10 4 2 4; }
.s4, .s5, .s6, .s7 { stroke-width: 5; opacity: .5; }

@media screen and (max-width: 700px) {
  body { padding: 10px; }
  h1 { font-size: 1.25rem; }
  .finding { padding: 6px 8px; }
  .pair { grid-template-columns: minmax(0, 1fr); }
  .steps { padding-left: 2em; }
}
@media print {
  body { padding: 0; font-size: 12px; print-color-adjust: exact; }
  table, .promise, .soft, small, code { font-size: 11px; }
  button, .search { display: none; }
  .wide { min-width: 0; }
  .listing td, .listing th { white-space: normal; overflow-wrap: anywhere; }
  figure, tr, .claim, .command { break-inside: avoid; }
  h2, h3, h4, summary { break-after: avoid; }
}
`;
