// The layout of a table of runs. It scrolls sideways, and the names of its rows stay in view.

export const looks = new CSSStyleSheet();
looks.replaceSync(`
#top{flex-wrap:wrap;min-height:32px}
#verdict b+b{color:var(--c-bad)}
#running{flex:1;order:-1;display:flex;flex-wrap:wrap;align-items:center;gap:0 8px}
#running:not([hidden])+#verdict{flex:0}
#running progress{width:80px;accent-color:var(--c-accent)}
#running button{min-height:32px;padding:0 10px;border:1px solid #8886}

#cells{overflow-x:auto;scroll-padding-left:110px}
#cells table{width:100%;height:1px;margin:0;border-spacing:0;font-size:14px;line-height:18px}
#cells th{padding:4px 4px 4px 12px;vertical-align:top}
#cells th:first-child{position:sticky;left:0;min-width:96px;padding:4px 8px 4px 0;font-weight:400;vertical-align:middle}
#cells td{height:100%;min-width:130px;padding:0 0 3px 3px}
#cells small{display:block;font-size:12px;font-weight:400;line-height:16px}
#cells th small,#notes{color:var(--c-muted)}
#cells td>a{display:grid;align-content:center;box-sizing:border-box;height:100%;min-height:32px;padding:4px 9px;border-radius:6px;outline-offset:-2px;background:var(--c-track);color:var(--c-ink);line-height:inherit;text-align:left;visibility:visible}
#cells [href]:hover{box-shadow:inset 0 0 0 1px var(--c-accent)}
#cells td>.void{background:none;color:var(--c-muted);font-size:12px}
#cells td>.fair{background:var(--c-warn-wash);--tone:var(--c-warn)}
#cells td>.serious{background:color-mix(in srgb,var(--c-alert) 20%,var(--c-warn-wash));--tone:color-mix(in srgb,var(--c-warn) 80%,var(--c-ink))}
#cells td>.bad{background:var(--c-bad-wash);--tone:var(--c-bad)}
#cells td>.good{--tone:var(--c-ok)}
#cells a>div{color:var(--tone)}
#cells :is(.serious,.bad)>div{font-weight:700}
#cells.scrolled th:first-child{background:var(--c-panel)}
#notes{margin-top:6px;font-size:12px;line-height:16px}

@container (width<480px){#cells th:first-child{font-size:12px;line-height:14px}}
@media print{
#cells{overflow:visible}
#cells td{min-width:0}
}`);
