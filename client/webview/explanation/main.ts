/** Entry point of the script that the results panel loads when a collective is opened. */
import { createCollectiveView } from './collective-view.ts';

window.createCollectiveView = createCollectiveView;
