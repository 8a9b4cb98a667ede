/**
 * Writes charts as PDF, one per page, with the shapes of their SVG. The file is ASCII and has no date, so equal charts
 * give equal bytes. Its font is embedded, as publishers require.
 */
import type { ChartModel } from '../../api/report.ts';
import { px } from '../../base/text/markup.ts';
import { chartDrawing } from './chart-drawing.ts';
import { pointsPerPixel } from './figure-size.ts';
import { pdfShapes } from './pdf-shapes.ts';
import { fontObjects, fontsIn, OBJECTS_PER_FONT, pdfStream } from './pdf-text.ts';

/**
 * Numbers of the objects: the catalog is 1, the list of pages 2, then each page with its content, the list of
 * fonts, and the fonts.
 */
const FIRST_PAGE = 3;

export function chartsPdf(charts: readonly ChartModel[]): string {
  const font = FIRST_PAGE + 2 * charts.length;
  const pages = charts.flatMap((chart, i) => pageOf(chart, FIRST_PAGE + 2 * i + 1, font));
  const fonts = fontsIn(pages);
  const firstOf = (i: number): number => font + 1 + i * OBJECTS_PER_FONT;
  const kids = charts.map((_, i) => `${FIRST_PAGE + 2 * i} 0 R`).join(' ');
  const objects = [
    '<< /Type /Catalog /Pages 2 0 R >>',
    `<< /Type /Pages /Kids [${kids}] /Count ${charts.length} >>`,
    ...pages,
    `<< ${fonts.map(({ name }, i) => `/${name} ${firstOf(i)} 0 R`).join(' ')} >>`,
    ...fonts.flatMap((one, i) => fontObjects(one, firstOf(i))),
  ];
  let text = '%PDF-1.4\n';
  const offsets = objects.map((object, i) => {
    const offset = text.length;
    text += `${i + 1} 0 obj\n${object}\nendobj\n`;
    return `${String(offset).padStart(10, '0')} 00000 n \n`;
  });
  const size = objects.length + 1;
  const table = `xref\n0 ${size}\n0000000000 65535 f \n${offsets.join('')}`;
  return `${text}${table}trailer\n<< /Size ${size} /Root 1 0 R >>\nstartxref\n${text.length}\n%%EOF\n`;
}

/** The page and its content, which is the object with the number `content`. */
function pageOf(chart: ChartModel, content: number, font: number): readonly string[] {
  const { width, height, shapes } = chartDrawing(chart, true);
  const scale = pointsPerPixel(chart.width);
  const { operators, states } = pdfShapes(shapes);
  // Shapes count y from the top.
  const stream = `${scale.toFixed(5)} 0 0 ${(-scale).toFixed(5)} 0 ${px(height * scale)} cm 1 j\n${operators}`;
  const resources = `<< /Font ${font} 0 R /ExtGState << ${states} >> >>`;
  const box = `[0 0 ${px(width * scale)} ${px(height * scale)}]`;
  return [
    `<< /Type /Page /Parent 2 0 R /MediaBox ${box} /Resources ${resources} /Contents ${content} 0 R >>`,
    pdfStream(stream),
  ];
}
