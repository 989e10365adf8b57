// The HTML and the styles that every figure begins with.
import { CLOCK_STYLE } from "./clock.js";
import { CONTROL_STYLE } from "./control.js";
import { HOST_STYLE } from "./host-style.js";
import { NOTICE_STYLE } from "./notice.js";
import { PRINT_STYLE } from "./printing.js";
import { PANES_STYLE } from "./side-by-side.js";
import { TIMELINE_STYLE } from "./timeline.js";
import { TOUR_STYLE } from "./tour.js";

export const looks = new CSSStyleSheet();
looks.replaceSync(`
:host{display:block;contain:layout style;margin:1em 0;transition:color 1ms}
:host([hidden]),[hidden]{display:none!important}
.live::slotted(:not(pre)){display:none!important}
#all{container-type:inline-size;contain-intrinsic-width:260px;display:grid;grid-template-columns:100%;--c-accent:light-dark(#0b63b6,#6db3f2);--c-panel:Canvas}
@supports not (color:light-dark(red,red)){#all{--c-accent:LinkText}}
slot{display:block}
slot:not(.live)~#hw:has(#bar){order:-1}
:host #hw{font:inherit;font-size:14px;line-height:20px;--hw-ink:currentColor}
:host([theme]) #hw{--hw-ink:initial;color:var(--c-ink);background:var(--c-panel);padding:.8em}
#top{display:flex;align-items:center;justify-content:end;gap:0 8px;margin-bottom:8px}
p{flex:1;margin:0;white-space:pre-line}
#top:has(#bar~#verdict:not([hidden])){flex-wrap:wrap}
#bar~#verdict{order:1;flex:100%}
p b{font-size:20px;line-height:26px}
.bad b{color:var(--c-bad)}.fair b{color:var(--c-warn)}.good b{color:var(--c-ok)}
button{padding:0;border:0;border-radius:8px;background:none;color:inherit;font:inherit;cursor:pointer}
svg{display:block;max-width:calc(100% + 1px)}
svg .bg{fill:none!important}
table{margin:0 0 .8em;font-size:13px}
caption,th,td{padding:0 1em 0 0;text-align:left}
#stage:has(svg){margin-bottom:.5em}
#stage .f-ground{fill:none}
#timed,#chart{position:relative}
#controls{display:flex;align-items:center;gap:4px}
#controls span{min-width:4em}
.waits::slotted(:not(pre)){cursor:pointer}
::slotted(img){max-width:100%}
#start{justify-self:start;min-height:44px;margin-top:.5em;padding:0 1em;border:1px solid}
#controls button{width:44px;height:32px;background:currentColor}
button svg{width:16px;margin:auto;fill:var(--c-panel)}
input{flex:1;margin:0;accent-color:var(--c-accent)}
#controls:has(+:not([hidden])) input{position:absolute;bottom:0;width:100%;height:28px;opacity:0;pointer-events:none}
a{align-self:start;min-width:24px;line-height:26px;color:var(--c-accent);text-align:right;text-decoration:none}
#bar~a{line-height:40px}
@container (width<480px){a span{display:none}p b{font-size:17px;line-height:22px}#controls button{width:32px}}${CLOCK_STYLE}${CONTROL_STYLE}${PANES_STYLE}${TIMELINE_STYLE}
${HOST_STYLE}${NOTICE_STYLE}${TOUR_STYLE}${PRINT_STYLE}`);

export const SHAPE = `<div id="all"><slot></slot><div id="hw" hidden><div id="top"><p id="verdict" role="status" hidden></p><a target="_blank" rel="noopener" hidden><span></span> ↗︎</a></div><table id="compared" data-testid="before-after" hidden></table><div id="stage"></div>
<div id="timed"><div id="controls" hidden><button><svg viewBox="0 0 16 16"><path/></svg></button><span></span><input type="range"></div>
<div id="chart" hidden><div></div><i></i><b></b></div></div></div><div id="ruler"></div></div>`;
